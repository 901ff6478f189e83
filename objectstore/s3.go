package objectstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/retry"
	awshttp "github.com/aws/aws-sdk-go-v2/aws/transport/http"
	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/aws-sdk-go-v2/credentials"
	"github.com/aws/aws-sdk-go-v2/feature/s3/transfermanager"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/smithy-go"
	"gocloud.dev/blob"
	"gocloud.dev/blob/s3blob"
)

type s3Provider struct{}

func (s3Provider) open(c Config) (*blob.Bucket, error) {
	if (c.AccessKey == "") != (c.SecretKey == "") {
		return nil, errors.New("expected both an access key and a secret key, found only one")
	}
	if c.Region == "" && c.Endpoint == "" {
		return nil, errors.New("expected the bucket's region in AWS_REGION or in the store's region setting, found none")
	}
	sdkConfig, err := config.LoadDefaultConfig(context.Background(),
		config.WithRegion(cmp.Or(c.Region, "us-east-1")), // the default of S3-compatible servers
		config.WithHTTPClient(awshttp.NewBuildableClient().WithTransportOptions(configureTransport)))
	if err != nil {
		return nil, fmt.Errorf("load the AWS configuration: %w", err)
	}
	client := s3.NewFromConfig(sdkConfig, func(o *s3.Options) {
		if c.AccessKey != "" {
			o.Credentials = credentials.NewStaticCredentialsProvider(c.AccessKey, c.SecretKey, "")
		}
		if c.Endpoint != "" {
			o.BaseEndpoint, o.UsePathStyle = &c.Endpoint, true
		}
		o.Retryer = retry.NewStandard(func(r *retry.StandardOptions) {
			r.MaxAttempts, r.MaxBackoff = maxAttempts, maxBackoff
		})
		// Many S3-compatible servers do not support the optional checksums.
		o.RequestChecksumCalculation = aws.RequestChecksumCalculationWhenRequired
		o.ResponseChecksumValidation = aws.ResponseChecksumValidationWhenRequired
	})
	return s3blob.OpenBucket(context.Background(), client, c.Bucket,
		&s3blob.Options{RequestChecksumCalculation: aws.RequestChecksumCalculationWhenRequired})
}

func (s3Provider) metadata(r *blob.Reader) map[string]string {
	var response s3.GetObjectOutput
	r.As(&response)
	return response.Metadata
}

// requireVersion makes a delete request conditional on the object's ETag.
func (s3Provider) requireVersion(request asFunc, version *blob.Attributes) {
	var input *s3.DeleteObjectInput
	if request(&input) {
		input.IfMatch = &version.ETag
	}
}

func (s3Provider) errorResponse(err error) errorResponse {
	var response *awshttp.ResponseError
	var apiErr smithy.APIError
	if !errors.As(err, &response) {
		return errorResponse{}
	}
	if !errors.As(err, &apiErr) { // no S3 error document: for example, a proxy's HTML page
		if status := response.HTTPStatusCode(); status >= http.StatusBadRequest {
			return errorResponse{status: status, message: http.StatusText(status)}
		}
		return errorResponse{}
	}
	code := apiErr.ErrorCode()
	message := code + " " + apiErr.ErrorMessage()
	if region := response.Response.Header.Get("X-Amz-Bucket-Region"); region != "" {
		message += " (the bucket's region is " + region + ")"
	}
	return errorResponse{response.HTTPStatusCode(), message, code == "NoSuchKey" || code == "NotFound"}
}

func (s3Provider) maxLinkTTL() time.Duration { return 7 * 24 * time.Hour }

// tagNoAutoDelete tags an S3 upload so that the bucket's lifecycle rule can skip it.
func tagNoAutoDelete(request asFunc) error {
	var input *transfermanager.UploadObjectInput
	if request(&input) {
		input.Tagging = aws.String("NoAutoDelete=true")
	}
	return nil
}
